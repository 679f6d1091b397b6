package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresUrlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql://db/app?currentSchema=a       | //db/app?currentSchema=a              |
            jdbc:postgresql://db/app?password=a+b&ssl=true | //db/app?ssl=true                     | a b
            jdbc:postgresql://db/app?ssl=true&password=a@b | //db/app?ssl=true                     | a@b
            postgres://db/app                              | //db/app                              |
            postgresql:///app                              | //localhost/app                       |
            postgresql://ada:a+b%2F@c@db:6432/my%20app     | //db:6432/my+app?user=ada             | a+b/@c
            postgres://ada%40eu@[::1]:5433,db/app          | //[::1]:5433,db/app?user=ada%40eu     |
            postgres://?host=db&port=1&dbname=a&password=b | //db:1/a                              | b
            postgres://db/a?connect_timeout=9&sslmode=allow| //db/a?connectTimeout=9&sslmode=allow |
            postgres://a,b/c?target_session_attrs=standby  | //a,b/c?targetServerType=secondary    |
            """)
    void convertsUrlsForTheDriver(String text, String jdbc, String password) {
        assertThat(PostgresUrl.isUrl(text)).isTrue();
        assertThat(PostgresUrl.parse(text)).isEqualTo(new PostgresUrl("jdbc:postgresql:" + jdbc, password));
    }

    @Test
    void theCertificatesOfTheSystemAreThoseOfTheJvm() {
        assertThat(PostgresUrl.parse("postgres://db/app?sslrootcert=system").jdbc())
                .endsWith("?sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory&sslmode=verify-full");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:postgresql://ada:secret@db/app", "jdbc:mysql://db/app?password=secret",
        "postgres://ada:1/secret@db/app", "postgres://ada:1?secret@db/app", "postgres://ada:secret%@db/app",
        "postgres://ada:secret@db:port/app", "postgres://ada:secret@%2Frun%2Fpostgresql/app",
        "postgresql:/ada:secret@db/app"})
    void errorsDoNotShowThePassword(String text) {
        assertThat(PostgresUrl.isUrl(text)).isTrue();
        assertThatThrownBy(() -> new PostgresSettings(text, null, null)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("must be like jdbc:postgresql:").hasMessageNotContaining("secret").hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada:secret@db/app", "host=db password = secret", "Host=db;Password=a&secret;Port=1",
        "postgres://db/app?password=a&secret", "jdbc:postgresql://db/app?password=a&secret", "postgres://ada:secret",
        "postgres://ada:secret/app", "jdbc:postgresql://db/app;password=secret"})
    void errorsDoNotShowAMisplacedPassword(String text) {
        assertThatThrownBy(() -> PostgresUrl.parse(text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("must be like jdbc:postgresql:").hasMessageNotContaining("secret");
    }

    @Test
    void settingsNeverShowPasswords() {
        assertThat(new PostgresSettings("postgres://db/app?sslpassword=secret", "ada", "secret"))
                .hasToString("jdbc:postgresql://db/app?sslpassword=…");
        for (String url : List.of("jdbc:postgresql://db/app?password=secret", "postgres://ada:secret@db/app")) {
            assertThat(PostgresUrl.parse(url).toString()).doesNotContain("secret");
            assertThatThrownBy(() -> new PostgresSettings(url, null, null))
                    .hasMessageContaining("must not contain the password").hasMessageNotContaining("secret");
        }
    }

    @Test
    void foldersAreNoUrls() {
        assertThat(List.of("postgres", "postgresql/backup", "/var/lib/postgresql", "C:\\data"))
                .noneMatch(PostgresUrl::isUrl);
    }
}
