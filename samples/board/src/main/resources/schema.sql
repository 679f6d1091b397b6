create table if not exists users (name varchar(30) primary key, password varchar(100) not null);
create table if not exists boards (id varchar(36) primary key, title varchar(200) not null);
create table if not exists members (
    board varchar(36) references boards, name varchar(30) references users, role varchar(6) not null, primary key (board, name));
