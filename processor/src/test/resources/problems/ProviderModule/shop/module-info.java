module shop {
    requires static dev.wirecord.annotation;
    requires dev.wirecord.runtime;
}
