package dev.thalweg.spring.shop;

import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import java.util.Optional;
import org.springframework.context.annotation.Bean;

/** What the {@link Shop} adds to use Thalweg. */
class SharedArticles {
    record ArticleForm(Optional<String> name) {}

    static final DocumentType<TypedTree<ArticleForm>> TYPE = DocumentType
            .of(parts -> parts.tree("article", TreeTypes.of("shop", ArticleForm.class)));

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> user.getName().equals("eve") ? Optional.empty() : Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    RowLink link() {
        return RowLink.of("article-", TYPE, ArticleForm.class, Shop.Article.class);
    }

    @Bean
    EditRule<?> noGold() {
        return EditRule.of(TYPE, id -> true, edit -> {
            if (edit.after().root().value().name().equals(Optional.of("gold"))) {
                edit.reject("No gold");
            }
        });
    }
}
