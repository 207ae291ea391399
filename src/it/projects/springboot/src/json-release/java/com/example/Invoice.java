package com.example;

import java.util.UUID;

public record Invoice(UUID id, String text) {}
