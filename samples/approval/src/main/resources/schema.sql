create table if not exists requests (
    id varchar(36) primary key, created timestamp default current_timestamp,
    requester varchar not null, status varchar(9) not null, title varchar not null, total decimal(7, 2) not null);
create table if not exists inbox (
    recipient varchar, event varchar(36), received timestamp with time zone not null, request varchar(36) not null,
    sender varchar not null, action varchar not null, quote varchar not null, body varchar not null, primary key (recipient, event));
