package dev.thalweg.teavm.internal.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.backend.javascript.JavaScriptTarget;
import org.teavm.cache.InMemoryMethodNodeCache;
import org.teavm.cache.InMemoryProgramCache;
import org.teavm.cache.InMemorySymbolTable;
import org.teavm.cache.MemoryCachedClassReaderSource;
import org.teavm.debugging.information.DebugInformation;
import org.teavm.debugging.information.DebugInformationBuilder;
import org.teavm.debugging.information.SourceMapsWriter;
import org.teavm.dependency.FastDependencyAnalyzer;
import org.teavm.model.PreOptimizingClassHolderSource;
import org.teavm.model.ReferenceCache;
import org.teavm.parsing.ClasspathClassHolderSource;
import org.teavm.parsing.resource.ResourceProvider;
import org.teavm.tooling.ConsoleTeaVMToolLog;
import org.teavm.tooling.TeaVMProblemRenderer;
import org.teavm.tooling.TeaVMSourceFilePolicy;
import org.teavm.tooling.sources.DefaultSourceFileResolver;
import org.teavm.tooling.sources.DirectorySourceFileProvider;
import org.teavm.tooling.sources.SourceFileProvider;
import org.teavm.vm.MemoryBuildTarget;
import org.teavm.vm.TeaVM;
import org.teavm.vm.TeaVMBuilder;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Runs TeaVM again and again, and keeps what it has parsed and translated of the libraries in memory. */
public final class PageCompiler {
    public static final String FILE = "classes.js";
    /* The constructors of an exception fill the ten frames that browsers keep by default. */
    private static final String ENDING = "\nError.stackTraceLimit = 100;\n//# sourceMappingURL=" + FILE + ".map\n";

    private final String mainClass;
    private final List<Path> sources;
    private final Path output;
    private final ReferenceCache references = new ReferenceCache();
    private final MemoryCachedClassReaderSource classes;
    private final InMemoryProgramCache programs;
    private final InMemoryMethodNodeCache methods;
    /* All classes that the application has had. */
    private final Set<String> own = new HashSet<>();

    public PageCompiler(String mainClass, List<Path> sources, Path output) {
        this.mainClass = mainClass;
        this.sources = sources;
        this.output = output;
        var symbols = new InMemorySymbolTable();
        var files = new InMemorySymbolTable();
        var variables = new InMemorySymbolTable();
        classes = new MemoryCachedClassReaderSource(references, symbols, files, variables);
        programs = new InMemoryProgramCache(references, symbols, files, variables);
        methods = new InMemoryMethodNodeCache(references, symbols, files, variables);
    }

    /** Writes the page for the application's classes in a folder, or prints the errors and returns false. */
    public boolean compile(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.map(file -> folder.relativize(file).toString()).filter(file -> file.endsWith(".class"))
                    .forEach(file -> own.add(file.replaceFirst("\\.class$", "").replace(File.separatorChar, '.')));
        }
        classes.evict(own);
        List<File> classPath = Stream.concat(Stream.of(folder.toString()),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))).map(File::new).toList();
        try (var loader = new FreshClasses(folder); var resources = ResourceProvider.ofClassPath(classPath)) {
            classes.setProvider(
                    new PreOptimizingClassHolderSource(
                            new ClasspathClassHolderSource(resources, references, loader))::get);
            return compile(loader, resources);
        } finally {
            programs.discard();
            methods.discard();
        }
    }

    private boolean compile(ClassLoader loader, ResourceProvider resources) throws IOException {
        var lines = new DebugInformationBuilder(references);
        var target = new JavaScriptTarget();
        target.setObfuscated(false);
        target.setModuleType(JSModuleType.ES2015);
        target.setMaxTopLevelNames(80_000);
        target.setAstCache(methods);
        target.setDebugEmitter(lines);
        TeaVM vm = new TeaVMBuilder(target).setReferenceCache(references).setClassLoader(loader).setClassSource(classes)
                .setResourceProvider(resources).setDependencyAnalyzerFactory(FastDependencyAnalyzer::new).build();
        vm.setOptimizationLevel(TeaVMOptimizationLevel.SIMPLE);
        vm.setCacheStatus(classes);
        vm.setProgramCache(programs);
        // Otherwise a cached call could name a method that this build has left out.
        vm.addVirtualMethods(_ -> true);
        vm.installPlugins();
        vm.setEntryPoint(mainClass);
        var built = new MemoryBuildTarget();
        vm.build(built, FILE);
        TeaVMProblemRenderer.describeProblems(vm, new ConsoleTeaVMToolLog(false));
        if (!vm.getProblemProvider().getSevereProblems().isEmpty()) {
            return false;
        }
        programs.commit();
        methods.commit();
        classes.commit();
        write(FILE + ".map", sourceMap(lines.getDebugInformation()));
        for (String name : built.getNames()) {
            write(name, new String(built.getContent(name), UTF_8) + (name.equals(FILE) ? ENDING : ""));
        }
        // The loader would prefer it to the new program.
        Files.deleteIfExists(output.resolve("classes.wasm"));
        return true;
    }

    private String sourceMap(DebugInformation lines) throws IOException {
        var resolver = new DefaultSourceFileResolver(output.resolve("src").toFile(), sources.stream()
                .<SourceFileProvider>map(folder -> new DirectorySourceFileProvider(folder.toFile())).toList());
        resolver.setSourceFilePolicy(TeaVMSourceFilePolicy.COPY);
        resolver.open();
        var map = new StringWriter();
        var writer = new SourceMapsWriter(map);
        writer.addSourceResolver(resolver);
        writer.write(FILE, "src", lines);
        resolver.close();
        return map.toString();
    }

    /* A browser that reloads meanwhile gets a whole file. */
    private void write(String name, String text) throws IOException {
        Path part = Files.writeString(Files.createDirectories(output).resolve(name + ".part"), text);
        Files.move(part, output.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Prefers the classes of a folder to those that the last Maven build has left on the class path. */
    private static final class FreshClasses extends URLClassLoader {
        FreshClasses(Path folder) throws IOException {
            super(new URL[] {folder.toUri().toURL()}, PageCompiler.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (findResource(name.replace('.', '/') + ".class") == null) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
