// Steps 1 to 3 of tutorial.md with Maven, together with the program of messages.md. TutorialTest follows all steps.
def blocks = { page, language ->
    def text = new File(basedir, "../../../../site/$page").readLines().join('\n')
    (text =~ /(?s)```$language\n(.*?)```/).collect { it[1] }
}
def write = { path, text ->
    def file = new File(basedir, path)
    file.parentFile.mkdirs()
    file.text = text
}

write('pom.xml', blocks('tutorial.md', 'xml')[0])
blocks('tutorial.md', 'java').take(2).each { write(it.readLines()[0] - '// ', it) }
write('src/main/java/Greeting.java', blocks('reference/messages.md', 'java')[0])
return true
