package org.apache.kafka.common.protocol;

public enum Errors { NONE }
