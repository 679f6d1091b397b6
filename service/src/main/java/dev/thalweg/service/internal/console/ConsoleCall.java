package dev.thalweg.service.internal.console;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.accounts.Permissions;
import java.sql.SQLException;

/** A request that has the permission of its route. */
record ConsoleCall(Request request, Permissions permissions, Match<?> match) {
    /** Responds to it. Blocks. */
    interface Handler {
        Response respond(ConsoleCall call) throws AccountException, ProtocolException, SQLException, StoreException;
    }

    /** Returns the document in the path. */
    DocumentKey document() {
        return new DocumentKey(match.parameter("tenant"), match.parameter("document"));
    }
}
