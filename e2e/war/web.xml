<?xml version="1.0" encoding="UTF-8"?>
<!-- Only the page needs a login, so that the routes have to refuse strangers themselves. -->
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>page</web-resource-name>
      <url-pattern>/index.html</url-pattern>
    </web-resource-collection>
    <auth-constraint><role-name>**</role-name></auth-constraint>
  </security-constraint>
  <login-config><auth-method>BASIC</auth-method></login-config>
</web-app>
