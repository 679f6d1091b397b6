package dev.thalweg.spring.internal;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.resource.EncodedResourceResolver;
import org.springframework.web.servlet.resource.HttpResource;
import org.springframework.web.servlet.resource.ResourceResolverChain;

/**
 * Serves {@code thalweg-webjar}. Its modules are in a folder that is named after their content, so browsers can keep them.
 * Only the script with the import map, which has that name, and the stylesheet are requested for each page.
 */
final class WebJarFiles implements WebMvcConfigurer {
    static final String LOCATION = "classpath:/META-INF/resources/webjars/thalweg/";

    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        // The files of all releases have the same date, so a browser that asked with it would keep an outdated script.
        registry.addResourceHandler("/webjars/thalweg/*.js", "/webjars/thalweg/*.css").addResourceLocations(LOCATION)
                .setCacheControl(CacheControl.noCache()).setUseLastModified(false);
        registry.addResourceHandler("/webjars/thalweg/**").addResourceLocations(LOCATION)
                .setCacheControl(CacheControl.maxAge(Duration.ofDays(365)).cachePublic().immutable())
                .resourceChain(true).addResolver(new BrotliFirst());
    }

    /** Spring 7 takes the first coding that the request names, which in browsers is gzip. */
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
