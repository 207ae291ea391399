// Only Netty 4.1 was resolved, and a request passed the handlers on the module path.
def log = new File(basedir, 'build.log').text
assert log =~ /Netty \[4\.1\.\d+\.Final\] forwarded group tenant\.orders/
