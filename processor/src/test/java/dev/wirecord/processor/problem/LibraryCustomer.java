package dev.wirecord.processor.problem;

import com.google.common.base.Ticker;

/** A class that a problem folder finds on its class path, without the jar of its superclass. */
public class LibraryCustomer extends Ticker {

    @Override
    public long read() {
        return 0;
    }
}
