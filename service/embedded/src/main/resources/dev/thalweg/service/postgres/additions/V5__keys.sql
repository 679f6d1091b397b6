-- PostgreSQL refuses to delete rows from a table without a primary key once a publication includes it. A document can be
-- deleted twice before the feeds learn of it, so its id cannot be the key.
ALTER TABLE changed_document ADD COLUMN key BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY;
