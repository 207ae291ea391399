package org.apache.kafka.common;

public enum IsolationLevel { READ_UNCOMMITTED; public byte id() { return 0; } }
