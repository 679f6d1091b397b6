package dev.thalweg.bench;

import dev.thalweg.bench.breadth.BreadthBenchmark;
import dev.thalweg.bench.catchup.CatchUpBenchmark;
import dev.thalweg.bench.editors.EditorsBenchmark;
import dev.thalweg.bench.entities.EntitiesBenchmark;
import dev.thalweg.bench.growth.BoardBenchmark;
import dev.thalweg.bench.growth.GrowthBenchmark;
import dev.thalweg.bench.growth.HistoryBenchmark;
import dev.thalweg.bench.growth.OldDocumentsBenchmark;
import dev.thalweg.bench.growth.SummariesBenchmark;
import dev.thalweg.bench.lattices.LatticesBenchmark;
import dev.thalweg.bench.load.AccessBenchmark;
import dev.thalweg.bench.load.ClusterBenchmark;
import dev.thalweg.bench.load.DatabaseBenchmark;
import dev.thalweg.bench.load.ScaleBenchmark;
import dev.thalweg.bench.load.ServiceBenchmark;
import dev.thalweg.bench.load.TenantsBenchmark;
import dev.thalweg.bench.merging.LateBenchmark;
import dev.thalweg.bench.merging.MergingBenchmark;
import dev.thalweg.bench.page.PageBenchmark;
import dev.thalweg.bench.peers.PeersBenchmark;
import dev.thalweg.bench.replica.DraftsBenchmark;
import dev.thalweg.bench.replica.RejectedUsersBenchmark;
import dev.thalweg.bench.replica.RejectionsBenchmark;
import dev.thalweg.bench.replica.ReplicaBenchmark;
import dev.thalweg.bench.replica.WordBenchmark;
import dev.thalweg.bench.size.SizeReport;
import dev.thalweg.bench.stores.StoresBenchmark;
import dev.thalweg.bench.structures.StructuresBenchmark;
import dev.thalweg.bench.text.TextBenchmark;
import dev.thalweg.bench.typists.AttachmentsBenchmark;
import dev.thalweg.bench.typists.ClientBenchmark;
import dev.thalweg.bench.typists.ContractBenchmark;
import dev.thalweg.bench.typists.FirstEditBenchmark;
import dev.thalweg.bench.typists.ReturnBenchmark;
import dev.thalweg.bench.typists.ThroughputBenchmark;
import dev.thalweg.bench.typists.TypistsBenchmark;
import dev.thalweg.bench.webrtc.WebRtcBenchmark;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line of all benchmarks, {@code ./dev bench}. */
@Command(name = "./dev bench", mixinStandardHelpOptions = true, description = "Runs benchmarks and prints their results; --write also puts them into a Markdown page.", subcommands = {
    TypistsBenchmark.class, ClientBenchmark.class, FirstEditBenchmark.class, AttachmentsBenchmark.class,
    OldDocumentsBenchmark.class, WordBenchmark.class, ContractBenchmark.class, ReturnBenchmark.class,
    StoresBenchmark.class, EditorsBenchmark.class, WebRtcBenchmark.class, MergingBenchmark.class,
    LateBenchmark.class, BreadthBenchmark.class,
    ServiceBenchmark.class, PageBenchmark.class, TextBenchmark.class, PeersBenchmark.class,
    StructuresBenchmark.class, DatabaseBenchmark.class, AccessBenchmark.class,
    ClusterBenchmark.class, ScaleBenchmark.class, TenantsBenchmark.class,
    GrowthBenchmark.class, SummariesBenchmark.class, BoardBenchmark.class, HistoryBenchmark.class,
    ReplicaBenchmark.class, DraftsBenchmark.class, RejectedUsersBenchmark.class, ThroughputBenchmark.class,
    RejectionsBenchmark.class, CatchUpBenchmark.class, LatticesBenchmark.class, EntitiesBenchmark.class,
    SizeReport.class})
public final class Bench implements Runnable {
    private Bench() {}

    /** Runs a benchmark and exits with 0, or with 1 when it failed. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Bench()).execute(arguments));
    }

    @Override
    public void run() {
        CommandLine.usage(this, System.out);
    }
}
