package dev.thalweg.service.internal.settings;

import dev.thalweg.server.Limit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The settings of a service. Each can be a flag, an environment variable or a line of a file, in this order of
 * precedence: {@code --max-sockets 5000}, {@code THALWEG_MAX_SOCKETS=5000} and {@code max-sockets = 5000}. Settings are
 * the options of the command, all {@linkplain Limit limits}, and secrets, which cannot be flags.
 */
public final class Settings {
    /** Secrets with their descriptions. */
    public static final Map<String, String> SECRETS = secrets();

    /** The option that names the file. */
    public static final String CONFIG = "config";

    private static final String FILE = "-file";
    private static final String DATA = "data";
    private static final Pattern LOGIN_SECRET = Pattern.compile("login-secret-.+|login-.+-(client|secret)");
    /* Options that are not settings: they change limits, which are settings themselves, or end the program. */
    private static final List<String> OTHER = List.of("help", "version", "limit", "rate");
    /* Kubernetes adds these to the containers of a namespace with a service named thalweg. */
    private static final Pattern KUBERNETES = Pattern.compile(
            "THALWEG_(\\w+_)?(SERVICE_HOST=|SERVICE_PORT\\w*=|PORT_\\d+_\\w+=|PORT=\\w+://).*", Pattern.DOTALL);
    /* The properties of the Spring Boot starter. An application and the service's commands often share an environment. */
    private static final Pattern STARTER = Pattern
            .compile("THALWEG_(KEY|URL|PUBLIC_?URL|PATH|USER|TOKEN_?LIFETIME|WEBHOOK_?SECRET|EMBEDDED_\\w+)");

    /**
     * A value that is not from the command line.
     *
     * @param source for messages, for example {@code thalweg.conf, line 3}
     * @param file that has only this value, or null
     */
    private record Value(String text, String source, @Nullable Path file) {}

    private final CommandLine command;
    private final Map<String, OptionSpec> options = new TreeMap<>();
    private final Map<String, String> environment;
    private final Map<String, List<Value>> values = new LinkedHashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /**
     * @param command the command that starts the service
     * @param environment the variables of the process
     */
    public Settings(CommandLine command, Map<String, String> environment) {
        this.command = command;
        this.environment = new HashMap<>(environment);
        options.putAll(options(command.getCommandSpec()));
        command.setParameterExceptionHandler((e, arguments) -> report(e));
        command.setCaseInsensitiveEnumValuesAllowed(true);
        // Otherwise each new command would take a name away from folders and other values.
        command.setAllowSubcommandsAsOptionParameters(true);
    }

    private static Map<String, String> secrets() {
        Map<String, String> secrets = new LinkedHashMap<>();
        secrets.put("administrator-key", "Lets scripts manage all tenants and users; at least 32 characters.");
        secrets.put("database-user", "User of the database.");
        secrets.put("database-password", "Password of the database.");
        secrets.put("s3-access-key", "Id of the key for the S3 bucket. Without it, the AWS SDK looks for credentials.");
        secrets.put("s3-secret-key", "Secret of that key.");
        secrets.put("login-secret-NAME", "The client's secret for the login provider NAME, for example github.");
        return secrets;
    }

    /** Returns the options of a command that are settings, by name. */
    public static Map<String, OptionSpec> options(CommandSpec command) {
        Map<String, OptionSpec> all = new LinkedHashMap<>();
        for (OptionSpec option : command.options()) {
            String name = option.longestName().replaceFirst("^-+", "");
            if (!OTHER.contains(name)) {
                all.put(name, option);
            }
        }
        return all;
    }

    /**
     * Runs the command with the settings of all sources.
     *
     * @param secrets receives the variables, with the secrets of all sources, before the command runs
     * @return the exit status, 2 if a setting is unknown or invalid
     */
    public int run(String[] arguments, Consumer<Map<String, String>> secrets) {
        List<String> complete;
        try {
            complete = complete(withLimits(arguments));
        } catch (ParameterException e) {
            return report(e);
        } catch (IllegalArgumentException e) {
            return report(String.valueOf(e.getMessage()), command);
        }
        warnings.forEach(command.getErr()::println);
        secrets.accept(Map.copyOf(environment));
        return command.execute(complete.toArray(new String[0]));
    }

    /* Replaces --max-body 1kB by --limit=max-body=1000, and removes the units of other options. */
    private List<String> withLimits(String[] arguments) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            int equals = argument.indexOf('=');
            String name = argument.startsWith("--") ? argument.substring(2, equals < 0 ? argument.length() : equals)
                    : "";
            OptionSpec option = name.isEmpty() ? null : command.getCommandSpec().findOption(name);
            if (isLimit(name)) {
                if (equals < 0 && ++i == arguments.length) {
                    throw new IllegalArgumentException("--" + name + " needs a value");
                }
                all.add(limit(name, new Value(equals < 0 ? arguments[i] : argument.substring(equals + 1), "", null)));
            } else if (option != null && option.arity().min() > 0 && equals >= 0) {
                all.add("--" + name + "=" + Values.withoutUnit(name, option, argument.substring(equals + 1)));
            } else if (option != null && option.arity().min() > 0 && i + 1 < arguments.length
                    && !arguments[i + 1].startsWith("--")) {
                all.add(argument);
                all.add(Values.withoutUnit(name, option, arguments[++i]));
            } else {
                all.add(argument);
            }
        }
        return all;
    }

    private boolean isLimit(String name) {
        return !options.containsKey(name) && Values.isLimit(name);
    }

    private static String limit(String name, Value value) {
        return "--limit=" + name + "=" + withoutUnit(name, null, value);
    }

    private static String withoutUnit(String name, @Nullable OptionSpec option, Value value) {
        try {
            return Values.withoutUnit(name, option, value.text());
        } catch (IllegalArgumentException e) {
            throw value.source().isEmpty() ? e
                    : new IllegalArgumentException(e.getMessage() + " (" + value.source() + ")", e);
        }
    }

    private List<String> complete(List<String> arguments) {
        ParseResult given = command.parseArgs(arguments.toArray(new String[0]));
        ParseResult last = given;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        if (last.isUsageHelpRequested() || last.isVersionHelpRequested()) {
            return arguments;
        }
        Path file = given.matchedOptionValue("--" + CONFIG, null);
        String variable = environment.getOrDefault(Names.variable(CONFIG), "");
        // Before the secrets of the file are added to them.
        Map<String, String> variables = new TreeMap<>(environment);
        if (file != null || !variable.isEmpty()) {
            readFile(file == null ? existing(variable) : file);
        }
        readVariables(variables);
        List<String> added = new ArrayList<>();
        Map<String, OptionSpec> own = options(last.commandSpec());
        for (Map.Entry<String, List<Value>> setting : values.entrySet()) {
            String name = setting.getKey();
            OptionSpec option = own.get(name);
            if (option != null && !last.hasMatchedOption("--" + name) && !name.equals(CONFIG)) {
                setting.getValue().forEach(value -> added.addAll(flag(name, option, value)));
            } else if (isLimit(name) && last == given
                    && !(name.startsWith("message-") && given.hasMatchedOption("--rate"))) {
                setting.getValue().forEach(value -> added.add(limit(name, value)));
            }
        }
        List<String> complete = new ArrayList<>(arguments);
        complete.addAll(last == given ? 0 : indexOfCommand(arguments, last.commandSpec().name()) + 1, added);
        if (last == given) {
            warnOfEmptyFolder(given);
        }
        return complete;
    }

    /* Skips the values of options, which can have the name of the command. */
    private int indexOfCommand(List<String> arguments, String name) {
        int index = 0;
        while (index < arguments.size() && !arguments.get(index).equals(name)) {
            OptionSpec option = command.getCommandSpec().optionsMap().get(arguments.get(index));
            index += 1 + (option == null ? 0 : option.arity().min());
        }
        return index < arguments.size() ? index : -1;
    }

    /* It is no error, because installations have their data there. */
    private void warnOfEmptyFolder(ParseResult given) {
        Path flag = given.matchedOptionValue("--" + DATA, null);
        Value value = flag != null ? new Value(flag.toString(), "--" + DATA, null)
                : values.containsKey(DATA) ? values.get(DATA).get(0) : null;
        if (value != null && value.text().isEmpty()) {
            warnings.add("Warning: " + value.source() + ": " + DATA + " is empty, so the data is stored in the current"
                    + " folder, " + Path.of("").toAbsolutePath()
                    + ". Set it to . to keep it there, or to another folder.");
        }
    }

    private static List<String> flag(String name, OptionSpec option, Value value) {
        if (option.arity().max() > 0) {
            return List.of("--" + name + "=" + withoutUnit(name, option, value));
        }
        return switch (value.text().toLowerCase(Locale.ROOT)) {
            case "true", "on" -> List.of("--" + name);
            case "false", "off" -> List.of();
            default -> throw new IllegalArgumentException(name + " must be true or false, was '" + value.text() + "' ("
                    + value.source() + ")");
        };
    }

    private void readFile(Path file) {
        for (SettingLine line : SettingLine.read(file, "max-sockets = 5000")) {
            add(line.name(), List.of(line.value()), line.source(), true);
        }
        values.forEach((name, all) -> export(name, all, false));
    }

    private void readVariables(Map<String, String> variables) {
        Map<String, List<Value>> fromFile = new LinkedHashMap<>(values);
        values.clear();
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            String name = variable.getKey();
            String value = variable.getValue();
            if (name.startsWith(Names.PREFIX) && !value.isBlank()
                    && !KUBERNETES.matcher(name + "=" + value).matches()) {
                String setting = Names.ofVariable(name);
                OptionSpec option = options.get(setting);
                if (option == null && STARTER.matcher(name).matches()) {
                    continue;
                }
                String source = "variable " + name;
                // An environment file of Docker keeps the quotes around a list.
                add(setting, option != null && option.isMultiValue()
                        ? List.of(meant(setting, value.strip(), source).split("\\s+"))
                        : List.of(value), source, false);
            }
        }
        values.forEach((name, all) -> export(name, all, true));
        fromFile.forEach(values::putIfAbsent);
    }

    /* Secrets are passed on as variables, where the parts of the service expect them. */
    private void export(String name, List<Value> all, boolean replace) {
        if (isSecret(name)) {
            String text = all.get(0).text();
            String variable = Names.variable(name);
            if (replace || environment.getOrDefault(variable, "").isEmpty()) {
                environment.put(variable, text);
                // So that they can read it again.
                Path file = all.get(0).file();
                environment.put(Names.variable(name + FILE), file == null ? "" : file.toString());
            }
        }
    }

    private void add(String name, List<String> texts, String source, boolean file) {
        String setting = name;
        List<String> all = texts;
        Path path = null;
        if (!isKnown(name) && name.endsWith(FILE) && isKnown(name.substring(0, name.length() - FILE.length()))) {
            setting = name.substring(0, name.length() - FILE.length());
            path = existing(texts.get(0));
            all = TextFile.lines(path).stream().map(String::strip).filter(line -> !line.isEmpty()).toList();
        }
        if (!isKnown(setting)) {
            String closest = Names.closest(setting.toLowerCase(Locale.ROOT), names());
            throw new IllegalArgumentException(source + ": there is no setting '" + setting + "'"
                    + (closest.isEmpty() ? "" : "; did you mean " + (file ? closest : Names.variable(closest)) + "?"));
        }
        List<Value> added = new ArrayList<>();
        for (String text : all) {
            added.add(new Value(meant(setting, text, source), source, path));
        }
        List<Value> known = values.computeIfAbsent(setting, absent -> new ArrayList<>());
        known.addAll(added);
        OptionSpec option = options.get(setting);
        if (known.size() != 1 && (option == null || !option.isMultiValue())) {
            throw new IllegalArgumentException(source + ": " + setting + " needs exactly one value"
                    + (known.size() > 1 ? ", but was set before (" + known.get(0).source() + ")" : ""));
        }
    }

    /* Removes quotes and a comment, unless the value is valid with them. */
    private String meant(String name, String text, String source) {
        if (!isSecret(name) && !Values.isLiteral(name, options.get(name), text)) {
            String plain = Punctuation.remove(text.replaceFirst("^\\h+", ""));
            // A missing folder is created, so a wrong guess would start a service without its documents.
            if (name.equals("data") && !plain.strip().equals(text.strip())) {
                throw new IllegalArgumentException(source + ": data is " + text + ", but there is no folder with these"
                        + " quotes or this comment in its name; write only " + plain);
            }
            return name.equals("data") ? text : plain;
        }
        String warning = Punctuation.warning(source, name, text);
        if (warning != null) {
            warnings.add(warning);
        }
        return text;
    }

    private static Path existing(String file) {
        return Path.of(Values.exists(file, false) ? file : Punctuation.remove(file));
    }

    private boolean isKnown(String name) {
        return options.containsKey(name) || isLimit(name) || isSecret(name);
    }

    private static boolean isSecret(String name) {
        return SECRETS.containsKey(name) || LOGIN_SECRET.matcher(name).matches();
    }

    private List<String> names() {
        TreeSet<String> names = new TreeSet<>(options.keySet());
        names.addAll(SECRETS.keySet());
        names.addAll(Arrays.stream(Limit.values()).map(Limit::label).collect(Collectors.toSet()));
        return List.copyOf(names);
    }

    private int report(ParameterException e) {
        return report(e instanceof UnmatchedArgumentException unmatched ? message(unmatched)
                : String.valueOf(e.getMessage()), e.getCommandLine());
    }

    private int report(String message, CommandLine where) {
        where.getErr().println(message + source(message));
        where.getErr().println("See " + where.getCommandSpec().qualifiedName() + " --help");
        return CommandLine.ExitCode.USAGE;
    }

    private String message(UnmatchedArgumentException e) {
        String argument = e.getUnmatched().get(0);
        CommandSpec spec = e.getCommandLine().getCommandSpec();
        if (!argument.startsWith("-")) {
            String closest = Names.closest(argument, spec.subcommands().keySet());
            return (spec.parent() == null ? "There is no command '" : "Too many arguments: '") + argument + "'"
                    + (closest.isEmpty() ? "" : "; did you mean " + closest + "?");
        }
        // Without the value, which may be secret.
        String name = argument.replaceFirst("=.*", "").replaceFirst("^-+", "");
        if (isSecret(name)) {
            return "--" + name
                    + " is no option, because everyone on the machine can read command lines; use the variable "
                    + Names.variable(name) + " or a file";
        }
        String closest = Names.closest(name, spec.parent() == null ? names() : options(spec).keySet());
        return "There is no option '--" + name + "'" + (closest.isEmpty() ? "" : "; did you mean --" + closest + "?");
    }

    /* Returns where the setting was set that a message is about. */
    private String source(String message) {
        for (Map.Entry<String, List<Value>> setting : values.entrySet()) {
            String source = setting.getValue().get(0).source();
            if (Pattern.compile("(^|--)" + Pattern.quote(setting.getKey()) + "(?![a-z-])").matcher(message).find()
                    && !message.contains(source)) {
                return " (" + source + ")";
            }
        }
        return "";
    }
}
