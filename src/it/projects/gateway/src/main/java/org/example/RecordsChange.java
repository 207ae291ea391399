package org.example;

import static dev.wirecord.type.Changes.each;

import dev.wirecord.kafka.*;
import dev.wirecord.record.Records;
import java.util.UUID;

/** Changes the records of each partition in the three messages that carry them. */
interface RecordsChange {

    /** Returns the new records. A version has either the topic's name or its id; the name is then empty. */
    Records apply(String topic, UUID topicId, Records records);

    default Object in(Object message) {
        if (message instanceof ProduceRequest produce) {
            return ProduceRequestBuilder.from(produce)
                    .topicData(each(
                            produce.topicData(),
                            topic -> ProduceRequestBuilder.change(topic)
                                    .partitionData(each(
                                            topic.partitionData(),
                                            partition -> ProduceRequestBuilder.change(partition)
                                                    .records(apply(topic.name(), topic.topicId(), partition.records()))
                                                    .build()))
                                    .build()))
                    .build();
        }
        if (message instanceof FetchResponse fetch) {
            return FetchResponseBuilder.from(fetch)
                    .responses(each(
                            fetch.responses(),
                            topic -> FetchResponseBuilder.change(topic)
                                    .partitions(each(
                                            topic.partitions(),
                                            partition -> FetchResponseBuilder.change(partition)
                                                    .records(apply(topic.topic(), topic.topicId(), partition.records()))
                                                    .build()))
                                    .build()))
                    .build();
        }
        ShareFetchResponse fetch = (ShareFetchResponse) message;
        return ShareFetchResponseBuilder.from(fetch)
                .responses(each(
                        fetch.responses(),
                        topic -> ShareFetchResponseBuilder.change(topic)
                                .partitions(each(
                                        topic.partitions(),
                                        partition -> ShareFetchResponseBuilder.change(partition)
                                                .records(apply("", topic.topicId(), partition.records()))
                                                .build()))
                                .build()))
                .build();
    }
}
