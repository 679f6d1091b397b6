create table if not exists item (id bigint primary key, name varchar(100), sku varchar(100), weight numeric(10, 2), notes varchar(1000))
    as select x, 'Pump', null, 7, '<p>Quiet</p>' from system_range(1, 9);
create table if not exists part (id bigint primary key, item_id bigint references item, code varchar(100))
    as values (1, 2, 'Seal');
