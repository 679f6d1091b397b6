import java.io.File;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import org.apache.catalina.Context;
import org.apache.catalina.core.JreMemoryLeakPreventionListener;
import org.apache.catalina.core.ThreadLocalLeakPreventionListener;
import org.apache.catalina.startup.Tomcat;

/** Serves the folder {@code shop} for WarIT. After each line of input, reloads it and counts the old class loaders. */
class Host {
    public static void main(String[] args) throws Exception {
        var tomcat = new Tomcat();
        tomcat.setBaseDir(".");
        tomcat.setPort(Integer.parseInt(args[0]));
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        // As in the server.xml of an installation.
        tomcat.getServer().addLifecycleListener(new JreMemoryLeakPreventionListener());
        tomcat.getServer().addLifecycleListener(new ThreadLocalLeakPreventionListener());
        tomcat.addUser("ada", "secret");
        tomcat.addUser("bob", "secret");
        // The default settings need JSP.
        tomcat.setAddDefaultWebXmlToWebapp(false);
        Context shop = tomcat.addWebapp("/shop", new File("shop").getAbsolutePath());
        shop.setPreemptiveAuthentication(true);
        shop.addLifecycleListener(event -> {
            if (event.getType().equals(Context.BEFORE_START_EVENT)) {
                if (shop.findChild("default") == null) {
                    Tomcat.addServlet(shop, "default", "org.apache.catalina.servlets.DefaultServlet");
                }
                shop.addServletMappingDecoded("/", "default");
                shop.addWelcomeFile("index.html");
                Tomcat.addDefaultMimeTypeMappings(shop);
            }
        });
        tomcat.start();
        System.out.println("Started");

        List<WeakReference<ClassLoader>> old = new ArrayList<>();
        var input = new Scanner(System.in);
        for (int round = 1; input.hasNextLine(); round++) {
            input.nextLine();
            old.add(new WeakReference<>(shop.getLoader().getClassLoader()));
            shop.reload();
            for (int i = 0; i < 40 && !old.isEmpty(); i++) {
                Thread.sleep(500);
                System.gc();
                old.removeIf(loader -> loader.refersTo(null));
            }
            System.out.println("Class loaders after " + round + ": " + old.size());
        }
        System.exit(0);
    }
}
