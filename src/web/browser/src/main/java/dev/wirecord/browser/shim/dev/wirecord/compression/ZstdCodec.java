package dev.wirecord.browser.shim.dev.wirecord.compression;

import dev.wirecord.browser.zstd.ZstdDecoder;
import dev.wirecord.compression.Codec;
import java.io.InputStream;

/** Zstandard frames, which are only read. */
public final class ZstdCodec implements Codec {

    public ZstdCodec() {}

    @Override
    public InputStream decompress(byte[] bytes, int offset, int length) {
        return new ZstdDecoder(bytes, offset, length);
    }

    @Override
    public long maxCompressedSize(int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int compress(byte[] bytes, int offset, int length, byte[] target, int at) {
        throw new UnsupportedOperationException();
    }
}
