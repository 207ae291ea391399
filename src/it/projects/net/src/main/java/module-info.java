module org.example.cluster {
    requires dev.wirecord.net;
}
