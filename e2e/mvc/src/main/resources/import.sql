insert into label (id) values (1), (2), (3);
