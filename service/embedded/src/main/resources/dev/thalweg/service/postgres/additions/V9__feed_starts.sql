-- When the first consumer of a feed has started, in milliseconds since 1970. Earlier releases leave it 0.
ALTER TABLE feed ADD COLUMN started BIGINT NOT NULL DEFAULT 0;
