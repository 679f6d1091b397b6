create table if not exists offers (id varchar primary key, owner varchar not null, title varchar not null);
