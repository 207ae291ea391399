package com.example;

import dev.wirecord.json.WirecordJackson2Module;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class Shop {

    @Bean
    WirecordJackson2Module wirecordModule() {
        return new WirecordJackson2Module();
    }
}
