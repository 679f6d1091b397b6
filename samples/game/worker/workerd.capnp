# For workerd on this machine. The script "run" passes the address and the folder.
using Workerd = import "/workerd/workerd.capnp";

const config :Workerd.Config = (
  services = [
    (name = "main", worker = .worker),
    (name = "data", disk = (writable = true)),
    (name = "internet", network = (allow = [])),
  ],
  sockets = [(name = "http", http = (), service = "main")],
);

const worker :Workerd.Worker = (
  compatibilityDate = "2026-11-01",
  # Compressing each message separately for each player would take a fifth of the processor time.
  compatibilityFlags = ["no_web_socket_compression"],
  modules = [(name = "worker.js", esModule = embed "worker.js")],
  # The loops connect to this Worker, and to nothing else.
  globalOutbound = "main",
  durableObjectNamespaces = [
    (className = "Document", uniqueKey = "documents", enableSql = true),
    (className = "Loop", uniqueKey = "loops", enableSql = true),
  ],
  durableObjectStorage = (localDisk = "data"),
  bindings = [
    (name = "DOCUMENTS", durableObjectNamespace = "Document"),
    (name = "LOOPS", durableObjectNamespace = "Loop"),
    (name = "SERVICE_URL", text = "http://127.0.0.1"),
    (name = "TENANT_KEY", text = "12345"),
  ],
);
