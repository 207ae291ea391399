assert new File(basedir, 'target/classes/Greeting_GreetRequestCodec.class').exists()
assert new File(basedir, 'wire.lock').text.contains('GreetRequest: request 1000, versions 0-1, flexible 1+')
