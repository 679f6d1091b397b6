create table if not exists users (name varchar(30) primary key, password varchar(100) not null);
create table if not exists boards (id varchar(36) primary key, title varchar(200) not null, format int not null);
create table if not exists members (
    board varchar(36) references boards, name varchar(30) references users, role varchar(9) not null, primary key (board, name));
-- The projection in Search.java fills this table.
create table if not exists cards (board varchar(36) not null, id varchar not null, title varchar not null, text clob not null);
create index if not exists cards_of_board on cards (board);
-- The events in Mentions.java fill this one.
create table if not exists mentions (
    id varchar(36) primary key, name varchar(30) references users, received timestamp with time zone not null,
    board varchar(36) not null, card varchar not null, sender varchar not null, body varchar not null);

-- For databases from before there were comments.
alter table boards add column if not exists format int default 1 not null;
alter table members alter column role set data type varchar(9);
