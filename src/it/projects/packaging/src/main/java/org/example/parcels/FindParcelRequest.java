package org.example.parcels;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

/**
 * Requests the location of a parcel.
 *
 * @param number the parcel's tracking number
 */
@KafkaMessage(apiKey = 1000, type = MessageType.REQUEST, versions = "0", flexible = "none")
record FindParcelRequest(String number) {}
