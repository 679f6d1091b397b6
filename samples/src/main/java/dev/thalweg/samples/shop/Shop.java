package dev.thalweg.samples.shop;

import dev.thalweg.jvm.ReplicaNode;
import dev.thalweg.jvm.Shared;
import dev.thalweg.jvm.messenger.TcpMessenger;
import dev.thalweg.replication.eventsourcing.EntityKind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/** A node of the shop. The arguments are its name, the secret and optionally three ports. It answers each line of its input. */
public final class Shop {
    private static final List<String> NAMES = List.of("river", "mill", "weir");
    private static final int FIRST_PORT = 7131;
    private static final String COMMANDS = "add CUSTOMER ARTICLE, cart CUSTOMER, receive ARTICLE COUNT, sell ARTICLE, "
            + "stock ARTICLE, demand";

    private final Shared<EntityKind<String, String, List<String>>> carts;
    private final Stock stock;
    private final Demand demand;

    private Shop(ReplicaNode node, Path projection) throws IOException {
        stock = new Stock(node.store(Stock.TYPE).join());
        carts = node.entities(Carts.PREFIX, new Carts()).join();
        demand = new Demand(carts, projection);
        Thread.ofVirtual().start(demand);
    }

    /** Runs the node until its input ends. */
    public static void main(String[] args) throws IOException {
        if (args.length != 2 && args.length != 2 + NAMES.size()) {
            System.err.println("usage: run river|mill|weir SECRET [PORT PORT PORT]");
            return;
        }
        Map<String, InetSocketAddress> nodes = new HashMap<>();
        for (int i = 0; i < NAMES.size(); i++) {
            int port = args.length == 2 ? FIRST_PORT + i : Integer.parseInt(args[2 + i]);
            nodes.put(NAMES.get(i), InetSocketAddress.createUnresolved("localhost", port));
        }
        var secret = new TcpMessenger.Secret(args[1].getBytes(StandardCharsets.UTF_8));
        Path data = Path.of("data", "shop");
        try (var node = ReplicaNode.open(args[0], nodes, secret, data.resolve(args[0])).join()) {
            Shop shop = new Shop(node, data.resolve(args[0] + "-demand.txt"));
            System.out.println("ready: " + COMMANDS);
            var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            input.lines().forEach(line -> System.out.println("> " + shop.answer(List.of(line.strip().split(" +")))));
        }
    }

    private String answer(List<String> words) {
        try {
            return switch (words.getFirst() + "/" + (words.size() - 1)) {
                case "add/2" -> carts.<List<String>>ask(
                        (kind, answer) -> kind.command(Carts.PREFIX + words.get(1), words.get(2), answer)).join()
                        .toString();
                case "cart/1" -> carts.<List<String>>ask(
                        (kind, answer) -> kind.state(Carts.PREFIX + words.get(1), answer)).join().toString();
                case "receive/2" -> confirmation(stock.receive(words.get(1), Integer.parseInt(words.get(2))));
                case "sell/1" -> confirmation(stock.sell(words.get(1)));
                case "stock/1" -> stock.describe(words.get(1));
                case "demand/0" -> demand.toString();
                default -> "the commands are " + COMMANDS;
            };
        } catch (CompletionException | IllegalArgumentException e) {
            return "refused: " + Objects.requireNonNullElse(e.getCause(), e).getMessage();
        }
    }

    private static String confirmation(boolean confirmed) {
        return confirmed ? "confirmed" : "booked, but not confirmed by a majority";
    }
}
