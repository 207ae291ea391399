package org.example;

import dev.wirecord.annotation.*;

class Input {

    interface Stock {
        @KafkaMessage(apiKey = 1001, versions = "0", flexible = "none")
//      ^ note [ApiNameShared] This message is named Request, like org.example.Input.Price.Request of another API, so logs and lookups by name cannot tell them apart. Write `name = "StockRequest"` in its @KafkaMessage, which does not change the bytes.
        record Request(String item) {}
    }

    interface Price {
        @KafkaMessage(apiKey = 1002, versions = "0", flexible = "none")
//      ^ note [ApiNameShared] This message is named Request, like org.example.Input.Stock.Request of another API, so logs and lookups by name cannot tell them apart. Write `name = "PriceRequest"` in its @KafkaMessage, which does not change the bytes.
        record Request(String item) {}
    }

    interface Order {
        @KafkaMessage(apiKey = 1003, versions = "0", name = "OrderRequest", flexible = "none")
        record Request(String item) {}
    }
}
