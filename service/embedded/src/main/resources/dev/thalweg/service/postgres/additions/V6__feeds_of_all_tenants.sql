-- A feed with an empty tenant has the documents of all tenants except the one in its column "consumer".
CREATE OR REPLACE FUNCTION note_deleted_document() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    EXECUTE format('INSERT INTO %1$I.changed_document SELECT $1, $2'
        || ' WHERE EXISTS (SELECT FROM %1$I.feed WHERE tenant IN ($1, $3))', TG_TABLE_SCHEMA)
        USING OLD.tenant, OLD.id, ''::text;
    RETURN NULL;
END
$$;
