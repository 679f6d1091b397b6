services:
  thalweg:
    build:
      context: ../..
      dockerfile: service/deployment/Containerfile
    # The metrics on port 7071 remain inside.
    ports: ["127.0.0.1:7070:7070"]
    environment:
      # Replaces the folder that the image sets.
      THALWEG_DATA: ""
      THALWEG_DATABASE: jdbc:postgresql://database/thalweg
      THALWEG_DATABASE_USER: thalweg
      THALWEG_DATABASE_PASSWORD_FILE: /run/secrets/database-password
      THALWEG_ADMINISTRATOR_KEY_FILE: /run/secrets/administrator-key
    secrets: [database-password, administrator-key]
    depends_on:
      database:
        condition: service_healthy
    restart: always
    stop_grace_period: 2m
  database:
    image: docker.io/library/postgres:17
    environment:
      POSTGRES_USER: thalweg
      POSTGRES_PASSWORD_FILE: /run/secrets/database-password
    secrets: [database-password]
    volumes: ["database:/var/lib/postgresql/data"]
    healthcheck:
      # Over TCP, because the server that initializes the database listens only on a Unix socket.
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "thalweg"]
      interval: 5s
    restart: always
volumes:
  database: {}
secrets:
  database-password:
    file: ./database-password
  administrator-key:
    file: ./administrator-key
