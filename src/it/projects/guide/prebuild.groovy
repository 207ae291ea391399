// The project at the end of the guide. GuideTest follows the steps that lead to it.
def support = new URLClassLoader([new File(supportClasses).toURI().toURL()] as URL[], (ClassLoader) null)
def type = support.loadClass('dev.wirecord.support.GuideProject')
def project = type.newInstance(basedir.toPath())
type.blocks(new File(basedir, '../../../../site').toPath()).each { project.save(it) }

// Chapter 7 tells the reader to plant this bug.
def copy = { from, to ->
    new File(basedir, to).text = new File(basedir, from).text.replace('Billing', 'Buggy').replace('if (isNew)', 'if (true)')
}
copy('src/main/java/shop/Billing.java', 'src/main/java/shop/Buggy.java')
copy('src/test/java/shop/BillingTest.java', 'src/test/java/shop/BuggyTest.java')

// A sweep mostly waits.
new File(basedir, 'src/test/resources').mkdirs()
new File(basedir, 'src/test/resources/junit-platform.properties').text = '''
junit.jupiter.execution.parallel.enabled = true
junit.jupiter.execution.parallel.mode.default = concurrent
junit.jupiter.execution.parallel.mode.classes.default = same_thread
junit.jupiter.execution.parallel.config.strategy = fixed
junit.jupiter.execution.parallel.config.fixed.parallelism = 8
'''
return true
