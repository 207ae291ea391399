<?xml version="1.0" encoding="UTF-8"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="dev.wirecord.jmh.value.sbe" id="1" version="0" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <composite name="text">
      <type name="length" primitiveType="uint16"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
  </types>

  <sbe:message name="Tick" id="1">
    <field name="instrument" id="1" type="int64"/>
    <field name="time" id="2" type="int64"/>
    <field name="price" id="3" type="double"/>
    <field name="quantity" id="4" type="int32"/>
    <field name="buy" id="5" type="int8"/>
  </sbe:message>

  <sbe:message name="Click" id="2">
    <field name="id" id="1" type="int64"/>
    <field name="time" id="2" type="int64"/>
    <field name="kind" id="3" type="int32"/>
    <data name="user" id="4" type="text"/>
    <data name="page" id="5" type="text"/>
  </sbe:message>

  <sbe:message name="Order" id="3">
    <field name="id" id="1" type="int64"/>
    <field name="time" id="2" type="int64"/>
    <group name="lines" id="3">
      <!-- Not "count": a group's decoder already has a method of that name. -->
      <field name="quantity" id="4" type="int32"/>
      <field name="cents" id="5" type="int64"/>
      <data name="sku" id="6" type="text"/>
    </group>
    <data name="customer" id="7" type="text"/>
  </sbe:message>

  <sbe:message name="Article" id="4">
    <field name="id" id="1" type="int64"/>
    <data name="title" id="2" type="text"/>
    <data name="summary" id="3" type="text"/>
    <data name="body" id="4" type="text"/>
  </sbe:message>

  <sbe:message name="Series" id="5">
    <field name="id" id="1" type="int64"/>
    <group name="points" id="2">
      <field name="time" id="3" type="int64"/>
      <field name="value" id="4" type="double"/>
    </group>
  </sbe:message>

  <sbe:message name="Rich" id="6">
    <field name="id" id="1" type="int64"/>
    <field name="created" id="2" type="int64"/>
    <field name="status" id="3" type="int8"/>
    <field name="hasNote" id="4" type="int8"/>
    <group name="labels" id="5">
      <data name="key" id="6" type="text"/>
      <data name="value" id="7" type="text"/>
    </group>
    <data name="note" id="8" type="text"/>
  </sbe:message>
</sbe:messageSchema>
