package dev.wirecord.explorer.browser;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.serve.PageServer;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The two ways to get the pages, for tests of what both must do. */
enum BothSites {
    STATIC,
    SERVED;

    /** One server for all tests, which ends with the JVM. */
    private static final class Shared {

        static final PageServer SERVER = start();

        private static PageServer start() {
            try {
                PageServer server = PageServer.start(CodecRegistry.load(), 0);
                Runtime.getRuntime().addShutdownHook(new Thread(server::close));
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Opens a page, which may have a query and a fragment. */
    void open(String page) {
        if (this == STATIC) {
            Browser.shared().open(TestSite.folder(), page);
        } else {
            Browser.shared().open(Shared.SERVER.address() + page);
        }
    }
}
