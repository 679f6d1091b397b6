create table if not exists users (name varchar(30) primary key, password varchar(100) not null);
create table if not exists boards (id varchar(36) primary key, title varchar(200) not null, format int not null);
create table if not exists members (
    board varchar(36) references boards, name varchar(30) references users, role varchar(9) not null, primary key (board, name));
-- The projection in Search.java fills this table.
create table if not exists cards (
    board varchar(36) not null, id varchar not null, title varchar not null, text clob not null, finished timestamp with time zone);
create index if not exists cards_of_board on cards (board);
-- Notifications.java has read the history of each board up to here.
create table if not exists notified (board varchar(36) primary key, sequence_number int not null);
-- The job in Archive.java fills this one.
create table if not exists archive (
    board varchar(36), id varchar, title varchar not null, text clob not null, zip blob not null,
    archived timestamp with time zone not null, primary key (board, id));

-- For databases of earlier releases.
alter table boards add column if not exists format int default 1 not null;
alter table members alter column role set data type varchar(9);
alter table cards add column if not exists finished timestamp with time zone;
