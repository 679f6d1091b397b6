package com.example;

import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseBody;

@Controller
record Pages(Products products) {
    @GetMapping("/products/{id}")
    String product(@PathVariable long id, Model model) {
        model.addAttribute("product", products.findById(id).orElseThrow());
        return "product";
    }

    @GetMapping("/products/{id}/row")
    @ResponseBody
    Product row(@PathVariable long id) {
        return products.findById(id).orElseThrow();
    }
}
