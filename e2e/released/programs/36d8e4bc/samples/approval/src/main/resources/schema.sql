create table if not exists requests (
    id varchar(36) primary key, created timestamp default current_timestamp,
    requester varchar not null, status varchar(9) not null, title varchar not null, total decimal(7, 2) not null);
