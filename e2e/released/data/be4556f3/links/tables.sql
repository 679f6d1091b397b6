CREATE MEMORY TABLE "PUBLIC"."DOG"(
    "VERSION" INTEGER NOT NULL,
    "BREED" CHARACTER VARYING(255),
    "DIET" CHARACTER VARYING(255),
    "GATE_CODE" CHARACTER VARYING(255),
    "ID" CHARACTER VARYING(255) NOT NULL,
    "MEMO" CHARACTER VARYING(255),
    "NAME" CHARACTER VARYING(255)
);
ALTER TABLE "PUBLIC"."DOG" ADD CONSTRAINT "PUBLIC"."CONSTRAINT_1" PRIMARY KEY("ID");
INSERT INTO "PUBLIC"."DOG" VALUES
(3, 'Lurcher', 'No wheat, no milk', '9902', 'added', 'Bites the postman twice', 'Pippin'),
(3, 'Lurcher', 'No wheat, no milk', '9902', 'removed', 'Bites the postman twice', 'Pippin'),
(3, 'Lurcher', 'No wheat, no milk', '9902', 'erased', 'Bites the postman twice', 'Pippin'),
(5, 'Whippet', 'No wheat, no milk', '9902', 'restored', 'Bites the postman twice', 'Pippin'),
(4, 'Lurcher', 'No wheat, no milk, no eggs', '9902', 'stored', 'Bites the postman twice', 'Pippin');
