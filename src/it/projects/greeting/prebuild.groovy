def page = new File(basedir, '../../../../site/messages.md').readLines().join('\n')
def firstBlock = { language -> (page =~ /(?s)```$language\n(.*?)```/)[0][1] }

def pom = new File(basedir, 'pom.xml')
pom.text = pom.text.replace('</project>', firstBlock('xml') + '</project>')

def source = new File(basedir, 'src/main/java/Greeting.java')
source.parentFile.mkdirs()
source.text = firstBlock('java')
return true
