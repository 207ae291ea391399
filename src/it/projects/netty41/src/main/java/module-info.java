module org.example {
    requires dev.wirecord.netty;
}
