/** Files are chosen by their names, and some names are misspelled. */
    @KafkaSchemas(include = {"quota*", "Qouta*.json"}, exclude = "QuotaLgo.json")
    //                      ^ [SchemaChoiceIdle] No file in the schema directories is named "Qouta*.json". Correct the name, or remove it.
    //                                                           ^ [SchemaChoiceIdle] No file in the schema directories is named "QuotaLgo.json". Correct the name, or remove it.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
