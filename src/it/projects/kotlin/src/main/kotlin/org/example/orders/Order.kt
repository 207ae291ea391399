package org.example.orders

import dev.wirecord.annotation.KafkaCode
import dev.wirecord.annotation.KafkaEvent
import dev.wirecord.annotation.KafkaField
import dev.wirecord.annotation.KafkaMessage
import dev.wirecord.annotation.KafkaUnknown
import dev.wirecord.annotation.KafkaValue
import dev.wirecord.annotation.MessageType

@JvmRecord
@KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
data class Order(
    val status: Status,
    val items: List<String>,
    val payments: List<Payment>,
    @KafkaField(versions = "1+", nullable = "1+", defaultValue = "null") val note: String?,
)

enum class Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID, @KafkaUnknown UNKNOWN }

sealed interface Payment {
    @JvmRecord @KafkaCode(0) data class Card(val token: String) : Payment
    @JvmRecord @KafkaCode(1) data class Voucher(val cents: Int) : Payment
}

@JvmRecord
@KafkaMessage(type = MessageType.DATA, versions = "0")
data class OrderKey(val customer: CustomerId)

@JvmRecord
@KafkaValue
data class CustomerId(val value: Long)

@KafkaEvent(byName = true)
data class Shipment(
    val orderId: String,
    val note: String?,
    val attempts: Int = 1,
    @KafkaField(defaultValue = "1") val parcels: Int = 1,
)
