package dev.thalweg.spring.internal;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.util.DigestUtils;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.resource.EncodedResourceResolver;
import org.springframework.web.servlet.resource.HttpResource;
import org.springframework.web.servlet.resource.ResourceResolverChain;

/**
 * Serves {@code thalweg-webjar}. Its modules are in a folder that is named after their content, so browsers can keep them.
 * For each page, browsers only ask whether the scripts that have that name, and the stylesheet, have changed.
 */
final class WebJarFiles implements WebMvcConfigurer {
    static final String LOCATION = "classpath:/META-INF/resources/webjars/thalweg/";

    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        // The files of all releases have the same date, so a browser that asked with it would keep an outdated script.
        registry.addResourceHandler("/webjars/thalweg/*.js", "/webjars/thalweg/*.css").addResourceLocations(LOCATION)
                .setCacheControl(CacheControl.noCache()).setUseLastModified(false).setEtagGenerator(WebJarFiles::etagOf)
                .resourceChain(true).addResolver(new BrotliFirst());
        registry.addResourceHandler("/webjars/thalweg/**").addResourceLocations(LOCATION)
                .setCacheControl(CacheControl.maxAge(Duration.ofDays(365)).cachePublic().immutable())
                .resourceChain(true).addResolver(new BrotliFirst());
    }

    /* The resource is the compressed file, if there is one, so each coding has its own tag. */
    private static String etagOf(Resource file) {
        try (InputStream content = file.getInputStream()) {
            return DigestUtils.md5DigestAsHex(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Spring takes the first coding that the request names, which in browsers is gzip. */
    private static final class BrotliFirst extends EncodedResourceResolver {
        private final EncodedResourceResolver brotli = new EncodedResourceResolver();

        BrotliFirst() {
            brotli.setContentCodings(List.of("br"));
        }

        @Override
        protected @Nullable Resource resolveResourceInternal(@Nullable HttpServletRequest request, String path,
                List<? extends Resource> locations, ResourceResolverChain chain) {
            Resource found = brotli.resolveResource(request, path, locations, chain);
            return found instanceof HttpResource ? found
                    : super.resolveResourceInternal(request, path, locations, chain);
        }
    }
}
