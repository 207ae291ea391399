package org.example.orders

import dev.wirecord.codec.CodecRegistry
import java.util.HexFormat

fun main() {
    val registry = CodecRegistry.load()
    val codec = registry.codec(Order::class.java)
    val order = Order(Status.PAID, listOf("tea"), listOf(Payment.Voucher(5)), note = null)
    val bytes = codec.at(1).encode(order)
    println(HexFormat.of().formatHex(bytes))
    println(codec.at(1).decode(bytes))

    // Version 0 lacks the note. The bytes have an unknown status and two empty lists.
    println(codec.at(0).decode(byteArrayOf(9, 1, 1, 0)))
    println(HexFormat.of().formatHex(registry.codec(OrderKey::class.java).at(0).encode(OrderKey(CustomerId(7)))))

    // A value from an earlier release, which has only the order's id.
    println(registry.codec(Shipment::class.java).at(1).decode(HexFormat.of().parseHex("0195a1220404312037")))
}
